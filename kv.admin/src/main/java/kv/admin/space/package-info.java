/// The page `/space`: how much of each folder is current values, and how much is history.
package kv.admin.space;
