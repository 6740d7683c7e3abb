extension Simulation {
    #if DEBUG && !OPTIMISED
        /// Whether the simulator was compiled with optimisation.
        package static let isOptimised = false
    #else
        /// Whether the simulator was compiled with optimisation.
        package static let isOptimised = true
    #endif
}
