# Runs a sweep as a Kubernetes Indexed Job, one shard per pod. If a pod fails, its
# replacement resumes the shard.
#
# You need an image with meshsim and a shell, and a volume that contains the scenario and
# is writable by all pods. When the job completes, merge the shards:
#
#   meshsim sweep merge /work/part-* --out /work/all
apiVersion: batch/v1
kind: Job
metadata:
  name: sweep
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: meshsim
          image: meshsim:0.20.0
          command: [sh, -c]
          args: # exit statuses 1 and 4 mean that the shard finished but some runs didn't pass
            - |
              meshsim sweep /work/my.toml --shard auto --shards 8 --workers 1 --out "/work/part-$JOB_COMPLETION_INDEX"
              case $? in 0 | 1 | 4) ;; *) exit 2 ;; esac
          resources:
            requests:
              cpu: "1" # match --workers; meshsim detects CPU limits but not requests
              memory: 512Mi
          volumeMounts:
            - name: work
              mountPath: /work
      volumes:
        - name: work
          persistentVolumeClaim:
            claimName: sweep
