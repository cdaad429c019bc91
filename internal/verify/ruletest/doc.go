// Package ruletest has only tests. They check rules of the engine and the policies on scenarios. In their own packages they
// would import the scenario loader, and each package in between would then be compiled a second time.
package ruletest
