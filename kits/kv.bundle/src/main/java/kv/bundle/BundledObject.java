package kv.bundle;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import kv.bundle.loader.BundleLoader;

/// An object of the package `kv.server`. Its class is known only to the bundle's class loader, so
/// its public methods are called by name. Any thread.
///
/// @param target null for the static methods of the type
record BundledObject(Class<?> type, Object target) {

    private static final String SERVER = "kv.server.Kvd";
    private static final String REFUSAL = "kv.server.StartException";

    /// The class `kv.server.Kvd`.
    static BundledObject serverClass() {
        try {
            return new BundledObject(BundleLoader.shared().loadClass(SERVER), null);
        } catch (IOException e) {
            throw new StartException("cannot unpack kvd into "
                    + System.getProperty("java.io.tmpdir"), e.toString(),
                    "set java.io.tmpdir to a writable folder with 60 MB of free space", e);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the jar of kv.bundle is damaged", e);
        }
    }

    static BundledObject of(Object target) {
        return new BundledObject(target.getClass(), target);
    }

    /// Calls the method with this name and number of parameters. The threads that it starts inherit
    /// the bundle's class loader, in which kvd looks for its plugins.
    @SuppressWarnings("unchecked")
    <T> T call(String name, Object... arguments) {
        Method method = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(name))
                .filter(each -> each.getParameterCount() == arguments.length)
                .findFirst().orElseThrow();
        return (T) withContextLoader(type.getClassLoader(), () -> invoke(method, arguments));
    }

    private Object invoke(Method method, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            switch (translated(e.getCause())) {
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                default -> throw new IllegalStateException(e.getCause());
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the jar of kv.bundle is damaged", e);
        }
    }

    /// Replaces the server's refusal of a start by one that the program can catch.
    static Throwable translated(Throwable failure) {
        if (!failure.getClass().getName().equals(REFUSAL)) {
            return failure;
        }
        BundledObject refusal = of(failure);
        return new StartException(refusal.call("summary"), refusal.call("reason"),
                refusal.<Optional<String>>call("nextStep").orElse(""), failure.getCause());
    }

    /// Runs an action while this thread has another context class loader.
    static <T> T withContextLoader(ClassLoader other, Supplier<T> action) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(other);
        try {
            return action.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
