package kv.recipes;

/// A [Hold] has ended, and the write that needed it was not applied.
public final class HoldLostException extends Exception {

    private static final long serialVersionUID = 1;

    HoldLostException(String name) {
        super(name + " is no longer held, and nothing was written: close the hold, and start over");
    }
}
