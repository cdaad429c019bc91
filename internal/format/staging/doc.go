// Package staging writes output atomically, by renaming files from a temporary directory.
//
// It replaces or removes a file only if the content shows that gangplan wrote it. Results have a
// signature; plots and scenarios, which users edit, carry their own checksum, and a scenario also
// names its command. There is no list of files, so concurrent processes share no state and older
// directories need no migration.
package staging
