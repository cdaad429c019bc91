// Package compat unpacks for a test the files that the releases have stored, which are in testdata/compat.
package compat
