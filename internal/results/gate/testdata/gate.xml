<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gangplan check corpus" tests="19" failures="7" errors="0">
  <testsuite name="equal/gang" tests="2" failures="0" errors="0" file="corpus/equal.yaml">
    <testcase classname="equal.gang" name="digest, seed 1">
      <system-out><![CDATA[01]]></system-out>
    </testcase>
    <testcase classname="equal.gang" name="requeues">
      <system-out><![CDATA[requeues is 2, baseline 2, limit equal]]></system-out>
    </testcase>
  </testsuite>
  <testsuite name="worse/gang" tests="11" failures="5" errors="0" file="corpus/worse.yaml">
    <testcase classname="worse.gang" name="digest, seed 1">
      <system-out><![CDATA[baseline 0000000000000abc, now 0000000000000def]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="jobs.finished">
      <failure message="jobs.finished is 9, baseline 10, limit equal (-10.0%)" type="failed"></failure>
    </testcase>
    <testcase classname="worse.gang" name="requeues">
      <failure message="requeues is 3, baseline 0, limit equal (+3)" type="failed"></failure>
    </testcase>
    <testcase classname="worse.gang" name="wait.p50_seconds">
      <system-out><![CDATA[wait.p50_seconds is 101, baseline 100, limit ≤ 102 (+1.0%)]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="wait.p95_seconds">
      <failure message="wait.p95_seconds is null, baseline 4,800, limit ≤ 4,896" type="failed"></failure>
    </testcase>
    <testcase classname="worse.gang" name="wait.max_seconds">
      <system-out><![CDATA[wait.max_seconds is 100,000, baseline 1,000,000, limit ≤ 1,020,000 (-90.0%)]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="jct.mean_seconds">
      <system-out><![CDATA[jct.mean_seconds is 1.0000002, baseline 1.0000001, limit ≤ 1.02 (0%)]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="jct.p50_seconds">
      <system-out><![CDATA[jct.p50_seconds is 7, baseline 7, limit ≤ 7.14]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="gpu_hours.useful">
      <failure message="gpu_hours.useful is 20, baseline 10, limit equal (+100.0%)" type="failed"></failure>
    </testcase>
    <testcase classname="worse.gang" name="utilisation">
      <system-out><![CDATA[utilisation is new: 0.5]]></system-out>
    </testcase>
    <testcase classname="worse.gang" name="wait.p42_seconds">
      <failure message="wait.p42_seconds is missing: the baseline has 5" type="missing"></failure>
    </testcase>
    <system-out><![CDATA[parameters: strategy was queue and is StrictFIFO
  first difference, seed 1:
  5 transitions in common, the last 3:
      0s    bind    job-A  rank 0  node node-a    1 pod
      1.5s  ready   job-A  rank 0  node node-a    1 pod
      60s   submit  job-B          queue default  1 pod
  then they diverge:
             baseline          now
      time   60s            ≠  300s
      kind   admit             admit
      job    job-B             job-B
      rank
      place  queue default     queue default
      count  1 pod             1 pod
      why                   ≠  waited: shape
]]></system-out>
  </testsuite>
  <testsuite name="worse/gone" tests="1" failures="1" errors="0" file="corpus/worse.yaml">
    <testcase classname="worse.gone" name="baseline">
      <failure message="the baseline has this policy, the scenario does not" type="failed"></failure>
    </testcase>
  </testsuite>
  <testsuite name="seeds/gang|topology" tests="4" failures="0" errors="0" file="corpus/seeds.yaml">
    <testcase classname="seeds.gang|topology" name="digest, seed 1">
      <system-out><![CDATA[baseline 01, now 02]]></system-out>
    </testcase>
    <testcase classname="seeds.gang|topology" name="digest, seed 2">
      <system-out><![CDATA[03]]></system-out>
    </testcase>
    <testcase classname="seeds.gang|topology" name="wait.p95_seconds">
      <system-out><![CDATA[wait.p95_seconds is 12, baseline 10, limit ≤ 10.1 (+20.0%)]]></system-out>
    </testcase>
    <testcase classname="seeds.gang|topology" name="wait.p99_seconds">
      <system-out><![CDATA[wait.p99_seconds is 5, baseline 10, limit ≤ 10.1 (-50.0%)]]></system-out>
    </testcase>
  </testsuite>
  <testsuite name="fresh" tests="1" failures="1" errors="0" file="corpus/fresh.yaml">
    <testcase classname="fresh" name="baseline">
      <failure message="there is no baseline; gangplan check corpus --update accepts the current results" type="failed"></failure>
    </testcase>
  </testsuite>
</testsuites>
