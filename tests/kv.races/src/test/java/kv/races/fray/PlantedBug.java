package kv.races.fray;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// A change of the product's source that must make a schedule of the annotated [Scenario] fail.
/// Only a copy of the source is changed, so the product needs no hooks.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(PlantedBug.All.class)
public @interface PlantedBug {

    /// What the changed code does wrong.
    String name();

    /// The full name of a top-level class.
    String in();

    /// Code that occurs once in the class. A space matches any white space.
    String replace();

    /// The wrong code.
    String with();

    /// The bugs of a scenario that has several.
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface All {

        PlantedBug[] value();
    }
}
