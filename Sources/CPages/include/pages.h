// Text files that are part of the program, as C strings in UTF-8. A page's style and script are several files in a row.

const unsigned char *_Nonnull muster_api_description(void);
const unsigned char *_Nonnull muster_status_page(void);
const unsigned char *_Nonnull muster_status_style(void);
const unsigned char *_Nonnull muster_status_script(void);
const unsigned char *_Nonnull muster_replay_page(void);
const unsigned char *_Nonnull muster_replay_style(void);
const unsigned char *_Nonnull muster_replay_script(void);
const unsigned char *_Nonnull muster_inspection_style(void);
const unsigned char *_Nonnull muster_inspection_script(void);
