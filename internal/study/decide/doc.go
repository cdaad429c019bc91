// Package decide has the rules by which a purchase chooses among simulated setups: the verdict on one of them, and the search for the
// least that suffices. It simulates nothing and words nothing.
package decide
