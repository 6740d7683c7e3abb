"""usage: python3 -B Tests/Tools/search --help"""
import signal
import sys

from command import main

signal.signal(signal.SIGTERM, signal.default_int_handler)
sys.exit(main(sys.argv[1:]))
