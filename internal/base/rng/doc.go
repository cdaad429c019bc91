// Package rng provides stateless random draws: each is a hash of a seed, a purpose and an id.
// Draws are independent of call order, so all policies see common random numbers.
//
// Results are bit-identical on every architecture. The code uses only correctly rounded operations,
// prevents fused multiply-add, and avoids math's architecture-specific transcendental functions.
package rng
