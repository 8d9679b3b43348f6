/// Module descriptor for RE2/J, whose jar has only a module name.
module com.google.re2j {
    exports com.google.re2j;
}
