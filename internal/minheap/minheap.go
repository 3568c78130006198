// Package minheap is a priority queue whose elements are not boxed, unlike those of container/heap.
package minheap

// Heap has its first element at index 0. Equal elements leave in the same order as with container/heap.
type Heap[T interface{ Before(T) bool }] []T

// Push adds an element.
func (h *Heap[T]) Push(x T) {
	q := append(*h, x)
	for i := len(q) - 1; i > 0 && q[i].Before(q[(i-1)/2]); i = (i - 1) / 2 {
		q[i], q[(i-1)/2] = q[(i-1)/2], q[i]
	}
	*h = q
}

// Pop removes and returns the first element.
func (h *Heap[T]) Pop() T {
	q, first := *h, (*h)[0]
	q[0], q = q[len(q)-1], q[:len(q)-1]
	for i, child := 0, 1; child < len(q); i, child = child, 2*child+1 {
		if child+1 < len(q) && q[child+1].Before(q[child]) {
			child++
		}
		if !q[child].Before(q[i]) {
			break
		}
		q[i], q[child] = q[child], q[i]
	}
	*h = q
	return first
}
