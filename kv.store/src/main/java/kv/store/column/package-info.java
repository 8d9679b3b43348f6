/// Tables for things of which there may be millions, such as leases and watchers. They have an
/// array for each field instead of an object for each row, which the garbage collector would have
/// to trace and copy.
///
/// A row is identified by its *slot*, a small number from [Slots]. [IntColumn], [LongColumn] and
/// [BytesColumn] contain one field of all rows, and [SlotLists] links rows. The numbers of a
/// removed row keep their memory for the next row.
package kv.store.column;
