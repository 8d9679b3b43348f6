/// Tests of the browser console: its pages in a browser, and its guards over HTTP.
///
/// Read [ConsoleIT], then [ConsoleGuardsIT]. Guards that need no cluster are tested in `kv.admin`.
/// [ConsolePictures] makes the pictures of the manual.
package kv.integration.console;
