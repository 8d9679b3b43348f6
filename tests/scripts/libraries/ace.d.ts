// The types of /libraries/ace.js and its extensions, which the build takes from a webjar.
declare const ace: typeof import("ace-builds");
declare module "*/libraries/ext-searchbox.js";
declare module "*/libraries/mode-json.js";
declare module "*/libraries/mode-yaml.js";
