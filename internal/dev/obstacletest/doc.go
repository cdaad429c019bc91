// Package obstacletest has the checks that the tests of every scheduler's obstacles share.
package obstacletest
