// Package quotas is the stage that builds the queues, cohorts and flavors of a scenario, with their
// quotas, and reads which requests need quota.
package quotas
