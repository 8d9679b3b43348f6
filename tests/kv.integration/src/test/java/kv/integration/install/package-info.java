/// Tests of what an administrator installs: the tarball and the Debian package that are made from
/// the image, its man pages and its completions.
///
/// The tests whose names end in `PageIT` run the commands of a page of the manual. Those that run
/// Maven share a local repository in `target`, which has the artifacts of the build.
package kv.integration.install;
