// So that a program needs no other import.

@_exported public import MusterAPI
