package sampling

import "context"

// ReplicasOf returns the replicas of the job to which ctx belongs; nil if it has none besides this process.
func ReplicasOf(ctx context.Context) Replicas {
	if replicas := jobOf(ctx).Replicas; replicas != nil && replicas.Size() > 1 {
		return replicas
	}
	return nil
}
