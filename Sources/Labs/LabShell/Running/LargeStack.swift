import Glibc

/// Runs deep recursion on a thread of its own, while the caller waits.
enum LargeStack {
    /// Address space; the system allocates only the pages that are used.
    static let bytes = 1 << 30

    /// False if the system can't create the thread; then `body` has not run.
    static func run(_ body: () -> Void) -> Bool {
        withoutActuallyEscaping(body) { body in
            let attributes = UnsafeMutablePointer<pthread_attr_t>.allocate(capacity: 1)
            defer { attributes.deallocate() }
            guard pthread_attr_init(attributes) == 0 else { return false }
            defer { pthread_attr_destroy(attributes) }
            guard pthread_attr_setstacksize(attributes, bytes) == 0 else { return false }
            let work = Unmanaged.passRetained(Work(body))
            var thread = pthread_t()
            let status = pthread_create(
                &thread, attributes,
                { pointer in
                    if let pointer { Unmanaged<Work>.fromOpaque(pointer).takeUnretainedValue().body() }
                    return nil
                }, work.toOpaque())
            if status == 0 { pthread_join(thread, nil) }
            work.release()
            return status == 0
        }
    }

    private final class Work {
        let body: () -> Void

        init(_ body: @escaping () -> Void) {
            self.body = body
        }
    }
}
