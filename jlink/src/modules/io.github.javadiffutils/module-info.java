/// Module descriptor for java-diff-utils, whose jar has only a module name.
module io.github.javadiffutils {
    requires java.logging;

    exports com.github.difflib.algorithm;
    exports com.github.difflib.algorithm.myers;
    exports com.github.difflib.patch;
}
