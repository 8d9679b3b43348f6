// The types of /libraries/uplot.js, which the console serves from a webjar.
export { default } from "uplot";
