package traces

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Some logs give all tasks of an array its id, so that some of their rows are equal by chance. Such rows count as
// often as one export has them. The functions here take the rows of one id and submission, sorted by their facts.

// isArray reports whether two of the rows differ, yet ran side by side.
func isArray(rows []*storedRow) bool {
	for i := 1; i < len(rows); i++ {
		a, b := rows[i-1].facts, rows[i].facts
		if a != b && b.wait != notStarted && b.wait-a.wait < a.duration {
			return true
		}
	}
	return false
}

// markRepeatedTasks marks the tasks that were exported more than once.
func markRepeatedTasks(rows []*storedRow) {
	for _, own := range groupBy(rows, exportOf) {
		markJoinedTasks(own)
	}
	keepLargest(counting(rows), factsOf, exportOf)
}

// markJoinedTasks is for the rows under one header, which may still be those of several exports.
func markJoinedTasks(rows []*storedRow) {
	tasks := groupBy(rows, factsOf)

	// A log that lists the tasks of an array together has the whole array in one place, and some of it in another.
	blocks := lists.Filter(adjacent(rows), func(block []*storedRow) bool { return len(block) > 1 })
	isWhole := func(block []*storedRow) bool { return len(groupBy(block, factsOf)) == len(tasks) }
	if len(blocks) > 1 && slices.ContainsFunc(blocks, isWhole) {
		keepLargest(rows, factsOf, func(row *storedRow) uint32 { return row.block })
		return
	}

	// In any other order, each task has as many copies as the job that was submitted before.
	copies := max(1, rows[0].export.copies)
	lacksCopies := func(equal []*storedRow) bool { return len(equal)%copies != 0 || len(adjacent(equal)) < copies }
	if !slices.ContainsFunc(tasks, lacksCopies) {
		for _, equal := range tasks {
			mark(equal[len(equal)/copies:])
		}
	}
}

// countCopies notes in how many places each export has the equal rows of a job that is no array.
func countCopies(equal []*storedRow) {
	for _, own := range groupBy(equal, exportOf) {
		own[0].export.copies = len(adjacent(own))
	}
}

// adjacent splits rows into blocks that no other job interrupts in the file.
func adjacent(rows []*storedRow) [][]*storedRow {
	return groupBy(rows, func(row *storedRow) uint32 { return row.block })
}

// numberBlocks sets the blocks of rows that are in the order of the files.
func numberBlocks(group []storedRow) {
	for i := range group {
		group[i].block = group[i].position - uint32(i)
	}
}
