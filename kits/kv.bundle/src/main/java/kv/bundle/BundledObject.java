package kv.bundle;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import kv.bundle.loader.BundleLoader;

/// A reflective wrapper for an object of the package `kv.server`. Only the bundle's class loader
/// knows the object's class, so its public methods are called by name. Any thread.
///
/// @param target the wrapped object; null to call the static methods of `type`
record BundledObject(Class<?> type, Object target) {

    private static final String SERVER_CLASS = "kv.server.Kvd";
    private static final String START_EXCEPTION_CLASS = "kv.server.StartException";

    /// Returns a wrapper for the static methods of `kv.server.Kvd`.
    static BundledObject serverClass() {
        try {
            return new BundledObject(BundleLoader.shared().loadClass(SERVER_CLASS), null);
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

    /// Calls the public method with this name and number of parameters. Threads that the method
    /// starts inherit the bundle's class loader, in which kvd looks for its plugins.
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
            switch (toPublicException(e.getCause())) {
                case RuntimeException failure -> throw failure;
                case Error error -> throw error;
                default -> throw new IllegalStateException(e.getCause());
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the jar of kv.bundle is damaged", e);
        }
    }

    /// Converts a `kv.server.StartException`, whose class the program cannot see, into this
    /// package's [StartException]. Returns other failures unchanged.
    static Throwable toPublicException(Throwable failure) {
        if (!failure.getClass().getName().equals(START_EXCEPTION_CLASS)) {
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
