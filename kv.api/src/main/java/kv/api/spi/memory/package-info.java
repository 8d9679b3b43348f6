/// The parts of a member's memory that plugins share with it.
package kv.api.spi.memory;
