// Package classkey builds the map keys under which a scheduler finds the jobs or nodes that are equal to it.
package classkey
