package kv.races.fray;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Says how to explore a public [Runnable]. Each schedule runs a new instance, which starts threads
/// and checks what they see.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Scenario {

    /// The number of schedules. Choose several times as many as the planted bugs need.
    int schedules();

    /// Whether threads also switch at each access to an array element, which is much slower.
    boolean switchesAtArrays() default false;
}
