package scopes

// Changes collects the changes of the scopes on which the engine relies. The zero value is ready for use.
type Changes struct {
	isWatched []bool // by scope
	changed   []int32
}

// Watch notes that the engine relies on a scope, a small index, and returns it.
func (c *Changes) Watch(scope int32) int32 {
	for len(c.isWatched) <= int(scope) {
		c.isWatched = append(c.isWatched, false)
	}
	c.isWatched[scope] = true
	return scope
}

// Note records that the reasons of a scope may have changed.
func (c *Changes) Note(scope int32) {
	if int(scope) < len(c.isWatched) && c.isWatched[scope] {
		c.isWatched[scope] = false
		c.changed = append(c.changed, scope)
	}
}

// NoteAll records that any reason may have changed.
func (c *Changes) NoteAll() {
	for scope := range c.isWatched {
		c.Note(int32(scope))
	}
}

// Take returns the scopes that have changed since they were last watched, and forgets them. The list is valid until the
// next change.
func (c *Changes) Take() []int32 {
	changed := c.changed
	c.changed = changed[:0]
	return changed
}
