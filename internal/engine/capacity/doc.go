// Package capacity counts how many pods of a shape fit in each topology domain, and finds the
// smallest domain that fits. It is an incremental form of the counts in Kueue's TAS snapshot.
//
// A node change is one append to a log. A query first replays the log for its shape, with one
// bucket move per searched level and changed domain, and is then a look-up.
//
// An active shape takes four bytes per domain, and one bit per domain for each distinct count. A
// shape is dropped, and later rebuilt, if it is not queried during as many changes as there are
// nodes.
package capacity
