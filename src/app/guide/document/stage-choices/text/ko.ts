export const stageChoices = {
  prompt: '그림이나 아래 보기에서 답을 고르세요.',
  confirm: '이 답을 제출하려면 **확인**을 누르세요.',
  missed: '보기에 없는 항목입니다. 알파벳과 점선 테두리가 있는 항목을 고르세요.',
};
