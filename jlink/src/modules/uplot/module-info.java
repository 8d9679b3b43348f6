/// Module descriptor for the webjar of uPlot, which has only resources.
module uplot {
}
