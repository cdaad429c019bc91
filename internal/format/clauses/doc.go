// Package clauses reads and writes the lists in policy parameters, such as
// "research(weight=2 capability.gpu=16), prod".
package clauses
