// Package group divides a list by a key, in the order of first occurrence.
package group
