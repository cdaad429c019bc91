// Package tas mirrors Kueue's topology-aware scheduling (TASFlavorSnapshot). Phase 1 counts the
// pods that fit in every domain, from the leaves up. Phase 2 picks a level and domains, and
// distributes the pods down to the leaves. A search is linear in the number of domains, except that
// plain requests use the capacity index and visit only the chosen domains' children.
package tas
