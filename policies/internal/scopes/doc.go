// Package scopes helps a scheduler to tell the engine whose reasons for waiting may have changed. A scope is a part of the
// backlog, such as a queue or a cohort. The engine does not ask again about the jobs of a scope that has not changed.
package scopes
