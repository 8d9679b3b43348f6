package kv.server.plugin.jar;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageEngine;

/// A dynamic proxy around a plugin's provider. It makes the plugin's class loader the context class
/// loader during each call, and adds a [PluginFailure] to any exception.
///
/// Objects that an installed provider creates, such as an engine or a handler, get the class loader
/// through a proxy too. Those of an included provider are called directly, so requests have no
/// overhead. Any thread.
///
/// @param target the plugin's object
/// @param failureMarker added to exceptions to name the plugin; empty for an object that a provider
///     has created
public record PluginProxy(Object target, ClassLoader loader, Optional<PluginFailure> failureMarker)
        implements InvocationHandler {

    /// Returns a proxy with all public interfaces of the provider that kvd knows.
    ///
    /// @param plugin names the plugin in messages
    public static <P> P wrap(Class<P> type, P provider, ClassLoader loader, String plugin) {
        var marker = new PluginFailure("plugin " + plugin, loader instanceof ChildFirstLoader);
        return type.cast(new PluginProxy(provider, loader, Optional.of(marker)).proxy());
    }

    /// Sets the context class loader, and returns the previous one.
    static ClassLoader swapContextLoader(ClassLoader loader) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        return before;
    }

    private Object proxy() {
        return Proxy.newProxyInstance(PluginProxy.class.getClassLoader(),
                supertypes(target.getClass()).filter(PluginProxy::isPluginInterface).distinct()
                        .toArray(Class<?>[]::new), this);
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.concat(Stream.ofNullable(type.getSuperclass()),
                        Stream.of(type.getInterfaces()))
                .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent)));
    }

    private static boolean isPluginInterface(Class<?> type) {
        return type == AutoCloseable.class || type.isInterface() && !type.isSealed()
                && Modifier.isPublic(type.getModifiers())
                && type.getName().matches("kv\\.(api|transport)\\..*")
                && type.getModule().isExported(type.getPackageName());
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class && method.getName().equals("equals")) {
            return proxy == arguments[0];
        }
        ClassLoader before = swapContextLoader(loader);
        try {
            Object result = method.invoke(target, arguments);
            return failureMarker.isPresent() ? wrapResult(method, result) : result;
        } catch (InvocationTargetException e) {
            throw withMarker(e.getCause());
        } finally {
            swapContextLoader(before);
        }
    }

    private Object wrapResult(Method method, Object result) {
        if (result == null && method.getReturnType() != void.class) {
            throw withMarker(new IllegalStateException(method.getName() + " has returned null"));
        }
        if (!(loader instanceof ChildFirstLoader)) {
            return result;
        }
        if (result instanceof Optional<?> some) {
            return some.map(value -> value instanceof StorageEngine ? wrapCreated(value) : value);
        }
        return isPluginInterface(method.getReturnType()) ? wrapCreated(result) : result;
    }

    private Object wrapCreated(Object created) {
        return new PluginProxy(created, loader, Optional.empty()).proxy();
    }

    private <T extends Throwable> T withMarker(T failure) {
        failureMarker.filter(pluginFailure -> PluginFailure.findIn(failure).isEmpty())
                .ifPresent(failure::addSuppressed);
        return failure;
    }
}
