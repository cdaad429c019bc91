// Package order keeps dense integer items sorted by a key, with insertion and removal
// in logarithmic time and no allocation: the waiting lists of the engine and of the
// policies. It is a skip list whose tower heights are a hash of the item, so that the
// structure, like everything else, is the same in every run.
package order
