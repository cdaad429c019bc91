package queue

import "github.com/gangplan/gangplan/internal/engine/order"

// Classes is a priority queue whose items are grouped into equivalence classes. If one item cannot
// be scheduled, its whole class is parked. Waking a class takes one step, whatever its size.
type Classes struct {
	parking
	arena   *order.Arena
	classOf []int32
	lists   []order.List
	active  heads // of the classes that are not parked and not empty
}

// parking tracks the parked classes.
type parking struct {
	parked []bool
	asleep []int32 // classes parked since take last returned them, each once
	listed []bool  // in asleep
}

func (p *parking) grow() {
	p.parked = append(p.parked, false)
	p.listed = append(p.listed, false)
}

func (p *parking) park(class int32) {
	p.parked[class] = true
	if !p.listed[class] {
		p.listed[class] = true
		p.asleep = append(p.asleep, class)
	}
}

// take removes and returns the classes that helps accepts (nil: all), valid until the next park.
func (p *parking) take(helps func(class int32) bool) []int32 {
	kept := 0
	for i, class := range p.asleep {
		if helps != nil && !helps(class) {
			p.asleep[i], p.asleep[kept] = p.asleep[kept], class
			kept++
		} else {
			p.listed[class] = false
		}
	}
	taken := p.asleep[kept:]
	p.asleep = p.asleep[:kept]
	return taken
}

// Parked reports whether a class is excluded from attempts.
func (p *parking) Parked(class int32) bool { return int(class) < len(p.parked) && p.parked[class] }

// NewClasses returns an empty queue for the items 0 to items-1.
func NewClasses(items int) *Classes {
	return &Classes{arena: order.NewArena(items), classOf: make([]int32, items)}
}

func (c *Classes) grow(class int32) {
	for int32(len(c.lists)) <= class {
		c.lists = append(c.lists, order.NewList(c.arena))
		c.parking.grow()
		c.active.at = append(c.active.at, order.None)
	}
}

// Push adds an item to a class.
func (c *Classes) Push(item, class int32, k order.Key) {
	c.grow(class)
	c.classOf[item] = class
	c.lists[class].Insert(item, k)
	c.refresh(class)
}

// Contains reports whether an item waits, parked or not.
func (c *Classes) Contains(item int32) bool { return c.arena.Contains(item) }

// Remove takes an item out.
func (c *Classes) Remove(item int32) {
	class := c.classOf[item]
	c.lists[class].Remove(item)
	c.refresh(class)
}

// Class returns the class an item was last pushed to.
func (c *Classes) Class(item int32) int32 { return c.classOf[item] }

// First returns the first item of a class, or order.None.
func (c *Classes) First(class int32) int32 {
	if int(class) >= len(c.lists) {
		return order.None
	}
	return c.lists[class].First()
}

// Head returns the first item of all classes that are not parked, or order.None.
func (c *Classes) Head() int32 {
	if len(c.active.heap) > 0 {
		return c.active.heap[0].item
	}
	return order.None
}

// Park excludes a class from attempts until it is woken.
func (c *Classes) Park(class int32) {
	c.grow(class)
	c.park(class)
	c.active.remove(class)
}

// Wake lets a class be tried again.
func (c *Classes) Wake(class int32) {
	if c.Parked(class) {
		c.parked[class] = false
		c.refresh(class)
	}
}

// WakeIf wakes the parked classes that helps accepts, or all if helps is nil.
func (c *Classes) WakeIf(helps func(class int32) bool) {
	for _, class := range c.take(helps) {
		c.Wake(class)
	}
}

// Move moves a queued item to another class and keeps its key.
func (c *Classes) Move(item, class int32) {
	k := c.arena.Key(item)
	c.Remove(item)
	c.Push(item, class, k)
}

// Size returns how many items of a class wait.
func (c *Classes) Size(class int32) int {
	if int(class) >= len(c.lists) {
		return 0
	}
	return c.lists[class].Len()
}

// refresh updates a class's position among the active classes.
func (c *Classes) refresh(class int32) {
	if first := c.lists[class].First(); first != order.None && !c.parked[class] {
		c.active.set(head{c.arena.Key(first), first, class})
	} else {
		c.active.remove(class)
	}
}
