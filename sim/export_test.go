package sim

// ClaimJobByJob turns runs off, which gives the tests an oracle for them.
func (e *Engine) ClaimJobByJob() {
	e.queued.mixed++
	e.unbound.mixed++
}
