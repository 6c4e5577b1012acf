# Scans many repositories on Kubernetes 1.29 or later. An indexed job scans them, and a second job writes org.json and org.html.
# The claim spof-fleet (ReadWriteMany) must contain repos.txt, an optional org.yml and the tool manifest from 'spof init'. Git must be able to clone the listed repositories.
# Set DOTNET_SDK_IMAGE to the official .NET 11 SDK image. A job cannot wait for another job, so the merge job starts suspended:
#
#   envsubst '$DOTNET_SDK_IMAGE' < indexed-job.yml | kubectl replace --force --filename -
#   kubectl wait --for=condition=complete --timeout=6h job/spof-scan && kubectl patch job/spof-merge --patch '{"spec":{"suspend":false}}'
#
# Repeat these commands to resume. Only changed, failed and unfinished repositories are scanned again.
apiVersion: batch/v1
kind: Job
metadata: { name: spof-scan }
spec:
  completionMode: Indexed
  # A pod gets its index, but not the total. Keep --shards below equal to this number.
  completions: 4
  parallelism: 4
  backoffLimitPerIndex: 2
  podFailurePolicy:
    # A drained or failed node does not count against the backoff limit.
    rules: [{ action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }]
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes: [{ name: fleet, persistentVolumeClaim: { claimName: spof-fleet } }]
      containers:
        - name: scan
          image: $DOTNET_SDK_IMAGE
          workingDir: /fleet
          volumeMounts: [{ name: fleet, mountPath: /fleet }]
          resources: { requests: { cpu: "2", memory: 4Gi } }
          command: [sh, -ec]
          args:
            - |
              dotnet tool restore
              exec dotnet spof fleet scan --repos repos.txt --work work --shard auto --shards 4 --jobs 2 --resume
---
apiVersion: batch/v1
kind: Job
metadata: { name: spof-merge }
spec:
  suspend: true
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      volumes: [{ name: fleet, persistentVolumeClaim: { claimName: spof-fleet } }]
      containers:
        - name: merge
          image: $DOTNET_SDK_IMAGE
          workingDir: /fleet
          volumeMounts: [{ name: fleet, mountPath: /fleet }]
          resources: { requests: { cpu: "1", memory: 4Gi } }
          command: [sh, -ec]
          args:
            - |
              dotnet tool restore
              exec dotnet spof merge work -o org.json -o org.html -o text=- --fail-on none
