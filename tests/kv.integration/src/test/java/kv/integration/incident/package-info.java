/// The incidents of `docs/incidents.md`, as an operator meets them in a terminal and in a browser.
package kv.integration.incident;
