// Package site decides what a cluster runs today, from one reading of its log or scenario. Every command begins with it.
//
// settle.go tells the steps. infer.go has the rules by which recorded starts show a setting, and scenario.go turns the
// facts into a scenario file.
package site
