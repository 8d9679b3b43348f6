package kv.shell.render;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/// A view that converts an element whenever it is read. A response can thus be printed without a
/// converted copy of it in memory.
final class MappedList<S, T> extends AbstractList<T> {

    private final List<? extends S> source;
    private final Function<S, T> conversion;

    MappedList(List<? extends S> source, Function<S, T> conversion) {
        this.source = source;
        this.conversion = conversion;
    }

    @Override
    public T get(int index) {
        return conversion.apply(source.get(index));
    }

    @Override
    public int size() {
        return source.size();
    }
}
