package kv.store.file;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.StorageSnapshot;

/// Opens each engine by the alias of its directory, which is held until the engine is closed. A
/// plugin that accepts no alias gets the operator's path, provided that it is still right.
record HeldEngines(StorageProvider provider, HeldFiles files) implements StorageProvider {

    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return provider.capabilities();
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions options) {
        return openIn(directory, path -> Optional.of(provider.open(path, options))).orElseThrow();
    }

    @Override
    public Optional<StorageEngine> openReadOnly(Path directory, StorageOptions options) {
        return openIn(directory, path -> provider.openReadOnly(path, options));
    }

    private Optional<StorageEngine> openIn(
            Path path, Function<Path, Optional<StorageEngine>> opening) {
        if (!provider.acceptsDirectoryAlias()) {
            files.findChange().ifPresent(change -> {
                throw change;
            });
            return opening.apply(path);
        }
        HeldDirectory directory = hold(path);
        Optional<StorageEngine> engine = Optional.empty();
        try {
            engine = opening.apply(directory.alias().alias());
        } catch (RuntimeException failed) {
            throw (RuntimeException) directory.alias().hideIn(failed);
        } finally {
            if (engine.isEmpty()) {
                directory.close();
            }
        }
        return engine.map(opened -> new AliasHider(opened, directory.alias(), directory::close)
                .proxy(StorageEngine.class));
    }

    private HeldDirectory hold(Path path) {
        try {
            return files.hold(path);
        } catch (IOException failed) {
            throw new StorageException("cannot open " + path + ": " + failed, failed);
        }
    }

    /// Puts the operator's path into the exceptions of an engine or of one of its snapshots.
    private record AliasHider(Object target, PathAlias alias, Runnable afterClose)
            implements InvocationHandler {

        <T> T proxy(Class<T> type) {
            return type.cast(
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            try {
                Object result = method.invoke(target, arguments);
                return method.getReturnType() != StorageSnapshot.class ? result
                        : new AliasHider(result, alias, () -> { }).proxy(StorageSnapshot.class);
            } catch (InvocationTargetException failed) {
                throw alias.hideIn(failed.getCause());
            } finally {
                if (method.getName().equals("close")) {
                    afterClose.run();
                }
            }
        }
    }
}
