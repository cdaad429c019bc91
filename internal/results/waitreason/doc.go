// Package waitreason says why a job waits. The command explain follows chosen jobs with Of, and a Tracker finds the main reasons of
// the longest waits in a run that does not know them in advance.
package waitreason
