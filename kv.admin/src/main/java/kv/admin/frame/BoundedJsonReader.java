package kv.admin.frame;

import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;

/// Limits the elements of a request, because an element of 2 bytes takes about 80 in a tree. Used
/// by one thread.
final class BoundedJsonReader extends JsonReader {

    private static final int MAX_ELEMENTS = 100_000;

    private int elementCount;

    BoundedJsonReader(String json) {
        super(new StringReader(json));
    }

    @Override
    public boolean hasNext() throws IOException {
        boolean hasNext = super.hasNext();
        if (hasNext && ++elementCount > MAX_ELEMENTS) {
            throw new Refusal(413, "The request has more than 100,000 JSON elements. Use kvsh.");
        }
        return hasNext;
    }
}
