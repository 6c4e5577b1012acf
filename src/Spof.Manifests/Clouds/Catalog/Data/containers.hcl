# The workload checks that other scanners also perform. Replica counts and placement come from the Kubernetes and Compose
# readers.

service "workload" {
  type "Kubernetes" {}
  serves = !is(kind, "Job", "CronJob")
  checks = {
    "wl.naked-pod"           = kind != "Pod"
    "wl.readiness-probe"     = !this.serves || every([for c in pod.containers : given(c.readiness_probe) if given(c.ports)])
    "wl.liveness-probe"      = !this.serves || given(pod.containers.liveness_probe)
    "wl.startup-probe"       = every([for c in pod.containers : given(c.startup_probe ?? c.liveness_probe.initial_delay_seconds) if given(c.liveness_probe)])
    "wl.graceful-shutdown"   = pod.termination_grace_period_seconds != 0 && (!given(pod.containers.ports) || given(pod.containers.lifecycle.pre_stop))
    "wl.restart-policy"      = !this.serves || pod.restart_policy != "Never"
    "wl.image-availability"  = every([for c in pod.containers : c.image_pull_policy == null ? has(last(split("/", c.image ?? ":")), ":") && !has(c.image, ":latest") : c.image_pull_policy != "Always"])
    "wl.local-storage"       = kind == "DaemonSet" || !given(pod.volumes.host_path)
    "wl.pdb-present"         = !is_replicated || has_budget
    "wl.statefulset-service" = kind != "StatefulSet" || has_headless_service
    "wl.cronjob-robustness"  = kind != "CronJob" || given(spec.starting_deadline_seconds)
    "fn.timeout"             = this.serves || given(spec.active_deadline_seconds ?? spec.job_template.spec.active_deadline_seconds ?? pod.active_deadline_seconds)
    "wl.retry-policy"        = kind != "Rollout" || spec.progress_deadline_abort == true
    "wl.hpa-present"         = kind != "Deployment" || is_scaled
    "wl.hpa-valid"           = !is_scaled || !given(spec.replicas)
    "wl.priority-class"      = !this.serves || given(pod.priority_class_name)
    "wl.resource-requests"   = every([for c in pod.containers : given(c.resources.requests ?? c.resources.limits)])
    "wl.resource-limits"     = every([for c in pod.containers : given(c.resources.limits.memory)])
  }
}

service "service" {
  type "Compose" {}
  checks = {
    "wl.container-healthcheck" = given(healthcheck) && healthcheck.disable != true && first(healthcheck.test) != "NONE"
    "wl.restart-policy"        = restarts
    "wl.resource-limits"       = given(mem_limit ?? deploy.resources.limits.memory)
  }
}
