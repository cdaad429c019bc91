// Package seeded makes property tests repeatable. A package whose tests use rapid imports it for its
// effect: the seed becomes 1, and a failure writes no file. -rapid.seed and RAPID_SEED still select
// another seed, and 0 a random one.
package seeded
