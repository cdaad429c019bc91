package policies

// Deprecated: use [Declaration.Ignored].
func (d *Declaration) Unheeded(given map[string]string) (name, profile string) {
	return d.Ignored(given)
}
