/// The JSON of kvd's own calls under `/kvd/`, as records that members write and their clients read.
/// [ReportJson] converts them.
///
/// The names of their components are in JSON, so a released one never changes. A field that an
/// older member does not send reads as 0, false or null; a null is left out of the JSON.
package kv.api.report;
