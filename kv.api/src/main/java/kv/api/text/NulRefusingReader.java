package kv.api.text;

import java.io.IOException;
import java.io.Reader;

/// Passes on a text up to its first NUL, and then fails. One thread at a time.
final class NulRefusingReader extends Reader {

    private final Reader text;
    private boolean atNul;

    NulRefusingReader(Reader text) {
        this.text = text;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (atNul) {
            throw new IOException(TextFileReader.INVALID_UTF8_MESSAGE);
        }
        int count = text.read(target, offset, length);
        for (int before = 0; before < count; before++) {
            if (target[offset + before] == 0) {
                atNul = true;
                return before > 0 ? before : read(target, offset, length);
            }
        }
        return count;
    }

    @Override
    public boolean ready() throws IOException {
        return !atNul && text.ready();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
