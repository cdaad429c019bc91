package plugins

import "slices"

// feasibleClass is a class that passes the filters, or a nominated node.
type feasibleClass struct {
	score, size int32
	class       int32 // -1 for a nominated node
	first       int32
}

// liveClass is a class for as long as it has nodes without interruption.
type liveClass struct {
	serial int64 // grows with each class that gets a first node
	class  int32
	score  int32 // for the shape, in a shapeRow
}

// liveLog lists the classes in the order in which they got nodes, and some that have lost them.
type liveLog struct {
	classes  []liveClass
	serialOf []int64 // by class; 0 while it is empty
	serial   int64
}

func (l *liveLog) stale(c liveClass) bool { return l.serialOf[c.class] != c.serial }

// add logs a class that got its first node. live is the number of classes with nodes.
func (l *liveLog) add(class int32, live int) {
	if len(l.classes) > 2*live {
		l.classes = slices.DeleteFunc(l.classes, l.stale)
	}
	l.serial++
	l.classes, l.serialOf[class] = append(l.classes, liveClass{serial: l.serial, class: class}), l.serial
}

// after returns the entries that are newer than a serial.
func (l *liveLog) after(serial int64) []liveClass {
	i := len(l.classes)
	for i > 0 && l.classes[i-1].serial > serial {
		i--
	}
	return l.classes[i:]
}

// shapeRow caches the results of one pod shape.
type shapeRow struct {
	scores   []cachedScore // by class
	feasible []liveClass   // among the classes up to the serial seen
	seen     int64

	nominated     []liveClass // nominated nodes that are feasible without their nominations
	seenNominated int64
}

// listFeasible returns the feasible classes, valid until the next call. It filters only classes that
// got nodes since the shape's last search, so the full nodes of a busy cluster cost nothing.
func (f *Fleet) listFeasible(w *PodRequest) []feasibleClass {
	row := f.row(w.Shape)
	for _, c := range f.log.after(row.seen) {
		if f.log.stale(c) {
			continue
		}
		// Filtering is faster than a look into the cache, which is large and seldom has a new class.
		if f.filtered++; f.passes(w, f.groups.Key(c.class)) {
			c.score = f.scoreClass(row, w, c.class)
			row.feasible = append(row.feasible, c)
		}
	}
	kept, list := row.feasible[:0], f.feasible[:0]
	for _, c := range row.feasible {
		if !f.log.stale(c) {
			kept = append(kept, c)
			list = append(list, feasibleClass{c.score, f.groups.Size(c.class), c.class, f.groups.First(c.class)})
		}
	}
	for _, c := range f.nominatedWithRoom(row, w) {
		if score := f.scoreNominated(w, int(f.nominatedAt[c.class])); score != NotFeasible {
			list = append(list, feasibleClass{score, 1, -1, c.class})
		}
	}
	row.feasible, row.seen, f.feasible = kept, f.log.serial, list
	return list
}

// nominatedWithRoom updates row.nominated. It leaves out the many nodes whose victims remain.
func (f *Fleet) nominatedWithRoom(row *shapeRow, w *PodRequest) []liveClass {
	log := &f.nominatedLog
	if len(f.nominated) == 0 {
		return nil
	}
	for _, c := range log.after(row.seenNominated) {
		if f.filtered++; !log.stale(c) && f.passes(w, &f.states[f.nominatedAt[c.class]]) {
			row.nominated = append(row.nominated, c)
		}
	}
	row.nominated, row.seenNominated = slices.DeleteFunc(row.nominated, log.stale), log.serial
	return row.nominated
}

// bestOf returns the first node with the highest score, or -1, and the number of nodes.
func bestOf(classes []feasibleClass) (node int32, total int) {
	node, score := -1, int32(NotFeasible)
	for _, c := range classes {
		if total += int(c.size); c.score > score || c.score == score && c.first < node {
			node, score = c.first, c.score
		}
	}
	return node, total
}
