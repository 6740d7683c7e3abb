# The agent's image. `make image` builds it and writes an archive of it:
#
#     make image
#     docker load --input .build/dist/muster-*-image.tar    # or: kind load image-archive; ctr --namespace k8s.io image import
#     install -d -o 7946 -g 7946 -m 750 /run/muster         # the agent's user in the image; keyring.json has to be its own, too
#     docker run --network host --ulimit memlock=1048576 \
#         --volume /etc/muster:/etc/muster:ro --volume /run/muster:/run/muster --volume muster:/var/lib/muster muster:0.9.0
#
# `Sources/Packaging/image` writes `root.tar`: the program, the libraries that it needs, and busybox, all from the host that builds. No
# registry is needed.
FROM scratch
ADD root.tar /
ENV PATH=/usr/bin
# A number, so that Kubernetes can tell that it is not root.
USER 7946:7946
ENTRYPOINT ["/usr/bin/muster"]
CMD ["agent", "--config", "/etc/muster/muster.yaml"]
