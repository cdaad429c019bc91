// Package traces reads and writes job traces: gangplan's own CSV and JSONL, Microsoft's Philly,
// Alibaba's openb, and Kubernetes objects.
//
// Read detects the format and calls its reader, one file per format. The table in fields.go drives
// both reading and writing of CSV and JSONL. A reader returns either all jobs or an Error at the
// first invalid value. A writer reads each job back first, so that no field is lost silently.
package traces
