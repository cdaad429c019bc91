// Package memory keeps the process within the memory that it has.
//
// The memory of a run depends on its backlog, which is known only once it has been simulated. The
// package therefore acts on what it measures, in three steps. Runs start side by side only while
// their expected needs fit. If the heap fills all the same, one of them is abandoned and repeated
// later. If a single run fills it, the command ends with an error before the system kills it. None
// of this changes a result. A run that certainly cannot fit is refused before it starts. A large file
// is refused once its first part suggests that it cannot.
//
// Nothing is limited until Watch is called, which only the command does.
//
// The amount that an error names is a generous estimate from these measurements:
//
//	what                                                             takes about
//	a waiting job under the most demanding policy; each of its pods  1.9 KB; 0.4 KB
//	a node in a run                                                  0.9 KB
//	a job that a scenario lists                                      1 KB
//	any other value of a YAML document                               0.3 KB
//	a small Kubernetes object, while a dump is imported              3 to 5 KB
//	a pod with 1.7 KB of JSON, while its dump is read                4.4 KB
//	a distinct object of a watch recording                           1.5 KB
//	a cell of a sweep                                                16 KB
//	a workbook                                                       3 times its XML
package memory
