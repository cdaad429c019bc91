package answer

func TestAPurchaseJoinsItsChangesWithOneAnd(t *testing.T) {
for _, changes := range []string{"use Kueue with topology", "pack pods and let the queues borrow"} {
action := Purchase{Changes: changes, Nodes: "2 nodes"}.Action()
if !strings.Contains(action, changes) || !strings.Contains(action, "2 nodes") || strings.Contains(action, "and and") {
t.Errorf("action = %q, want the changes and the nodes", action)
}
}
}
