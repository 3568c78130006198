package trace

// IsAnnotation reports whether events of this kind only explain a run. They have Seq 0 and are not
// part of the digest, so adding or correcting them changes no run.
func (k Kind) IsAnnotation() bool {
	return k == EnvelopeSuppressed || k == DeliveryMissed || k == MessageUnsent || k == ConsentDecided
}

// AnnotatedSink is a sink that also gets annotations. A Recorder passes them to no other sink.
type AnnotatedSink interface {
	Sink
	ReadsAnnotations()
}

// ReadsAnnotations implements AnnotatedSink.
func (w *Writer) ReadsAnnotations() {}

// MissCause returns the key of traffic.lost_by for the receivers of a delivery_missed event.
func (e *Event) MissCause() LossCause { return CauseOfMiss(e.Reason) }

func CauseOfMiss(r Reason) LossCause {
	if r == NoReason {
		return Unreached
	}
	return r.LossCause()
}
